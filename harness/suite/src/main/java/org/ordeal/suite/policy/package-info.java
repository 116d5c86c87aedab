/** The policy of a gate: its file, its rules, and the tries that they ask for. */
@NullMarked
package org.ordeal.suite.policy;

import org.jspecify.annotations.NullMarked;
