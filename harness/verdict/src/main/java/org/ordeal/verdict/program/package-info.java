/**
 * The history of a user's program, made of what its links have carried, and its mistakes.
 *
 * <p>A message is consumed once it is committed or acknowledged, or named by a {@code --processed}
 * line. A message that a broker lost is {@code lost} and nothing else; a failed {@code --check}
 * after such a loss is a gap. A processed key may lack its {@code --accepted} line if the send had
 * no timely answer, or its sender was just ending.
 */
@NullMarked
package org.ordeal.verdict.program;

import org.jspecify.annotations.NullMarked;
