package org.ordeal.faults.disk.trace;

import static org.ordeal.faults.disk.trace.Page.BYTES;

import java.lang.foreign.MemorySegment;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The immutable content of a sparse file.
 *
 * @param pages those that were written; all others are holes
 * @param hash of the pages that are not all zeros and of their places, but not of the size
 */
public record Content(long size, PageMap<Page> pages, long hash) {
  public static final Content EMPTY = new Content(0, new PageMap<>(), 0);

  /** Returns a page; a hole is zeros. */
  public Page page(long number) {
    return Objects.requireNonNullElse(pages.get(number), Page.ZEROS);
  }

  /** Fills a buffer; what lies beyond the end is zeros. */
  public void read(long offset, MemorySegment into) {
    for (long done = 0, part; done < into.byteSize(); done += part) {
      long at = offset + done;
      part = Math.min(into.byteSize() - done, BYTES - at % BYTES);
      MemorySegment.copy(page(at / BYTES).bytes(), at % BYTES, into, done, part);
    }
  }

  /** Returns the content after a write. */
  public Content written(long offset, MemorySegment bytes) {
    Content content = resized(Math.max(size, offset + bytes.byteSize()));
    for (long done = 0, part; done < bytes.byteSize(); done += part) {
      long at = offset + done;
      part = Math.min(bytes.byteSize() - done, BYTES - at % BYTES);
      Page page = page(at / BYTES).with((int) (at % BYTES), bytes.asSlice(done, part));
      content = content.with(at / BYTES, page);
    }
    return content;
  }

  /** Returns the content after a truncation or an extension. */
  public Content resized(long to) {
    Content content = to < size ? punched(Math.ceilDiv(to, BYTES), Long.MAX_VALUE) : this;
    Page last = content.pages.get(to / BYTES);
    if (to < size && last != null) {
      int rest = (int) (to % BYTES);
      content = content.with(to / BYTES, last.with(rest, Page.ZEROS.bytes().asSlice(rest)));
    }
    return new Content(to, content.pages, content.hash);
  }

  /** Returns the content with a hole in place of the pages {@code [first, end)}. */
  public Content punched(long first, long end) {
    Content content = this;
    for (long number : pages.entries().keySet()) {
      content = number >= first && number < end ? content.with(number, null) : content;
    }
    return content;
  }

  /** Returns the content with another page, or with null a hole; the size stays. */
  public Content with(long number, @Nullable Page page) {
    long sum = hash - share(number, pages.get(number)) + share(number, page);
    return new Content(size, pages.with(number, page), sum);
  }

  private static long share(long number, @Nullable Page page) {
    return page == null || page == Page.ZEROS ? 0 : mix(page.hash(), number);
  }

  /** Combines two hashes, with the finalizer of SplitMix64 (Steele et al., 2014). */
  public static long mix(long hash, long next) {
    long z = hash + (next + 1) * 0x9e3779b97f4a7c15L;
    z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
    z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
    return z ^ (z >>> 31);
  }
}
