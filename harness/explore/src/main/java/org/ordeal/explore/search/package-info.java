/**
 * The choice of images, and the grouping and shrinking of those that fail.
 *
 * <p>Images are tried in three stages. First, each kind of file is made missing, empty, older than
 * the files that it refers to, and newer. Then about a hundred images aim at usual bugs: a crash at
 * an acknowledgement, a file that has just rolled, a missing page inside a message, queues ahead of
 * or behind the log, a new checkpoint. Random images follow until the time is over.
 */
@NullMarked
package org.ordeal.explore.search;

import org.jspecify.annotations.NullMarked;
