/** Handlers for operators and their tools: topics, groups, statistics, queries, membership. */
@NullMarked
package org.ordeal.broker.admin;

import org.jspecify.annotations.NullMarked;
