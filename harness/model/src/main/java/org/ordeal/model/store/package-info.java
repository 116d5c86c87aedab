/**
 * The run directory, and reading and writing its JSON documents.
 *
 * <p>{@code format.json} is the first file of a run, and {@code seal.json} the last. To change a
 * stored document, raise {@code RunFormat.CURRENT}, add a step to {@code Migrations}, and add a
 * small run of the last release to {@code harness/verdict/src/test/formats}. The Javadoc of {@code
 * Results} describes each field of {@code results.json}.
 */
@NullMarked
package org.ordeal.model.store;

import org.jspecify.annotations.NullMarked;
