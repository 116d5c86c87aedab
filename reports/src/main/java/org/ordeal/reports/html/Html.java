package org.ordeal.reports.html;

import java.io.IOException;
import java.io.Writer;

/**
 * Writes HTML (and SVG inside it), escaping every text and every attribute's value.
 *
 * <p>Names of tags and attributes come from this module's own code; values may come from anywhere.
 * Characters that would change how their surroundings read (controls, line and paragraph
 * separators, directional overrides) are shown as escapes instead of being obeyed.
 */
public final class Html {
  private static final int MOST_TEXT = 8_000;

  private final Writer out;

  public Html(Writer out) {
    this.out = out;
  }

  /** Begins an element; {@code attributes} are names and values in turn. */
  public Html open(String tag, String... attributes) throws IOException {
    begin(tag, attributes);
    out.write('>');
    return this;
  }

  /** An element that has no content. */
  public Html empty(String tag, String... attributes) throws IOException {
    begin(tag, attributes);
    out.write("/>");
    return this;
  }

  private void begin(String tag, String... attributes) throws IOException {
    if (attributes.length % 2 != 0) {
      throw new IllegalArgumentException("an attribute of <" + tag + "> has no value");
    }
    out.write('<');
    out.write(tag);
    for (int i = 0; i < attributes.length; i += 2) {
      out.write(' ');
      out.write(attributes[i]);
      out.write("=\"");
      escape(attributes[i + 1]);
      out.write('"');
    }
  }

  public Html close(String tag) throws IOException {
    out.write("</");
    out.write(tag);
    out.write('>');
    return this;
  }

  /** An element that holds a text. */
  public Html element(String tag, String text, String... attributes) throws IOException {
    return open(tag, attributes).text(text).close(tag);
  }

  /** Opens a section and writes its heading, which gets the id. */
  public Html section(String id, String heading) throws IOException {
    return open("section", "aria-labelledby", id).element("h2", heading, "id", id);
  }

  /** Writes a paragraph that introduces or qualifies what stands beside it. */
  public Html lead(String text) throws IOException {
    return element("p", text, "class", "lead");
  }

  /** Writes one entry of a description list. */
  public Html fact(String name, String value) throws IOException {
    return open("div").element("dt", name).element("dd", value).close("div");
  }

  /** Writes a table cell that is aligned as a number. */
  public Html numberCell(String number) throws IOException {
    return element("td", number, "class", "number");
  }

  /** A text, escaped, and cut where it is so long that nobody could read it. */
  public Html text(String text) throws IOException {
    escape(Figures.brief(text, MOST_TEXT));
    return this;
  }

  private void escape(String text) throws IOException {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '&' -> out.write("&amp;");
        case '<' -> out.write("&lt;");
        case '>' -> out.write("&gt;");
        case '"' -> out.write("&quot;");
        case '\'' -> out.write("&#39;");
        default -> {
          if (misleads(c)) {
            out.write(String.format("\\u%04x", (int) c));
          } else {
            out.write(c);
          }
        }
      }
    }
  }

  /** Returns whether a character would change how the text around it reads. */
  static boolean misleads(char c) {
    return (c < 0x20 && c != '\n' && c != '\t')
        || (c >= 0x7f && c < 0xa0)
        || c == '\u2028'
        || c == '\u2029'
        || (c >= '\u202a' && c <= '\u202e')
        || (c >= '\u2066' && c <= '\u2069')
        || c == '\ufeff';
  }

  /** Markup of our own, written as it is; never anything that a run left behind. */
  public Html markup(String own) throws IOException {
    out.write(own);
    return this;
  }

  /** Opens a drawing as wide as its container, with a role and a label for screen readers. */
  public Html drawing(String classes, String height, String role, String label) throws IOException {
    return open(
        "svg",
        "class",
        classes,
        "width",
        "100%",
        "height",
        height,
        "role",
        role,
        "aria-label",
        label);
  }
}
