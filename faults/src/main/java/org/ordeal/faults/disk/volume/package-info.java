/**
 * Model of a disk that can lose power: durable state and the changes since.
 *
 * <p>The <em>durable</em> state is the backing directory, a plain directory tree. The
 * <em>volatile</em> state is all in memory: the tree as the processes see it ({@link
 * org.ordeal.faults.disk.volume.Inode}), the dirty pages of its files ({@link
 * org.ordeal.faults.disk.volume.FileData}) and the {@link org.ordeal.faults.disk.volume.Journal} of
 * changes to names that are not in the backing directory yet. Nothing is ever undone: a change goes
 * to the backing directory when it is committed (by an fsync, by age, under pressure), and a
 * <em>cut</em> forgets the memory and reads the tree from the backing directory again.
 *
 * <pre>
 *   write ──► dirty pages ──fsync, age, pressure──► file in the backing directory
 *   rename ─► journal ─────fsync, age─────────────► rename in the backing directory
 *   cut: dirty pages, journal and every inode are dropped; the epoch is one more
 * </pre>
 *
 * <p>An inode that is durable but has no durable name yet (strict mode: its file was synced, its
 * directory was not) lies in the <em>orphans</em>, a sibling of the backing directory that a cut
 * empties.
 *
 * <p>Locks, in the order in which they are taken: the volume's epoch lock (shared by every
 * operation, exclusive for a cut, so that an operation is whole before the cut or has not begun),
 * the name-space lock (names, journal, backing paths), a file's own monitor (size and pages).
 *
 * <p>These states remain after a power loss, if another file was synced before it. Real ext4 and
 * XFS on loop devices gave them in 3 to 10 tries of each case, on Linux 6.18. {@code
 * KnownDifference} lists the exceptions.
 *
 * <ul>
 *   <li>Append of 100 B to a synced log of 1000 B: 1100 B, 100 zeros at the end (ext4), or 1000 B
 *       (XFS).
 *   <li>Append of 5000 B to the same: 4096 B, 3096 zeros at the end (ext4), or 1000 B (XFS).
 *   <li>Append to a file that ends with a full block; a new file: the old size.
 *   <li>Truncated to 500 B, then 200 B appended: all 700 B (ext4), or 500 B (XFS).
 *   <li>Renamed over another file: the new content (ext4), or empty (XFS).
 *   <li>Overwritten, or appended to within its last block, then renamed over another file: its old
 *       content; zeros where it grew (ext4), or its old content (XFS).
 *   <li>Rewritten after truncation, closed: the new content.
 *   <li>The same, then written to again: the content at the close.
 *   <li>Truncated to nothing, closed, then written: empty.
 *   <li>Rewritten after truncation, still open: empty.
 * </ul>
 *
 * <p>The fault disk also keeps more than a real disk in these cases, so a program may pass here and
 * lose data there:
 *
 * <ul>
 *   <li>A sync request of FUSE has no range, so {@code msync} also makes durable what {@code write}
 *       wrote elsewhere in the file.
 *   <li>Data is written back after 30 s; real ext4 had committed nothing after 38 s.
 *   <li>Above 128 MiB of dirty data, write-back goes on while a disk hangs or fails.
 *   <li>On {@code ext4}, write-back and a punched hole commit earlier changes of names at once.
 * </ul>
 *
 * <p>A dirty page of a memory map is in the kernel's page cache until {@code msync} or the kernel's
 * own write-back. It reaches the daemon up to 30 s late, so it can be lost for about 60 s. {@code
 * sync(2)} and {@code syncfs(2)} do not reach the daemon. The disk has no access times, access
 * control lists or {@code SEEK_HOLE}. A slow sync blocks {@code write(2)} to that file.
 */
@NullMarked
package org.ordeal.faults.disk.volume;

import org.jspecify.annotations.NullMarked;
