package org.ordeal.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.ordeal.cluster.wire.WireFormat;
import org.ordeal.conformance.RequestsPage.RecordedStep;

/** Keeps {@code docs/protocol} equal to the cases, the recordings and the decoders. */
class SpecificationTest {

  private static final Path PAGES = Path.of("../../docs/protocol");
  private static final Map<String, Object> PROTOCOL = CaseFiles.document("protocol.yaml");

  @Test
  void shouldHaveCommittedTheGeneratedPages() throws IOException {
    Map<String, String> pages = ConformanceSuite.pages();

    pages.forEach(
        (name, text) ->
            assertThat(PAGES.resolve(name))
                .as("run: ./ordeal dev protocol docs/protocol")
                .usingCharset(UTF_8)
                .hasContent(text));
    try (Stream<Path> files = Files.list(PAGES.resolve("cases"))) {
      assertThat(files).allMatch(file -> pages.containsKey("cases/" + file.getFileName()));
    }
  }

  @Test
  void shouldDescribeEveryRecordedRequestCodeAndField() {
    var areas = ConformanceSuite.areaNames().stream().map(CaseFiles::area).toList();
    for (RecordedStep each : RequestsPage.steps(areas)) {
      if (!each.release().equals(RecordedAnswers.SPECIFIED) || each.code().matches("3?")) {
        continue;
      }
      List<String> received =
          each.seen().keySet().stream()
              .filter(path -> path.startsWith("fields."))
              .map(path -> path.split("[.\\[]", -1)[1])
              .toList();
      assertThat(described(each.requestCode(), each.pushed() ? "fields" : "answer"))
          .as(each.id())
          .containsAll(received);
      if (!each.pushed() && !each.id().equals("errors/extra-field")) {
        var template = RequestTemplates.named(each.step().call());
        assertThat(described(each.requestCode(), "fields"))
            .as(each.id())
            .containsAll(RequestWriter.given(template, each.step().arguments()).keySet());
        assertThat(CaseFiles.map(PROTOCOL.get("codes"))).containsKey(each.code());
      }
    }
  }

  private static List<String> described(String code, String part) {
    Map<String, Object> request = CaseFiles.map(CaseFiles.map(PROTOCOL.get("requests")).get(code));
    assertThat(request).as("request %s in protocol.yaml", code).isNotEmpty();
    return request.containsKey("like")
        ? described(String.valueOf(request.get("like")), part)
        : List.of(request.getOrDefault(part, "").toString().split("[? ]+"));
  }

  @Test
  void shouldGiveAtMostTwelveReasonsToDiffer() {
    assertThat(CaseFiles.document("differences.yaml")).hasSizeBetween(1, 12);
  }

  @Test
  void shouldListFramesThatCanBeRead() throws IOException {
    List<Map<String, String>> fields = new ArrayList<>();
    for (var in = new ByteArrayInputStream(listings("frames.md")); in.available() > 0; ) {
      fields.add(WireFormat.read(in).fields());
    }

    Map<String, String> queue = Map.of("topic", "orders", "queueId", "0");
    assertThat(fields).containsExactly(queue, Map.of("offset", "1"), queue);
  }

  @Test
  void shouldListAMessageThatCanBeRead() throws IOException {
    assertThat(StoredMessages.read(listings("messages.md")).getFirst())
        .containsEntry("body", "hello")
        .containsEntry("bodyCrc", "right")
        .containsEntry("topic", "orders")
        .containsEntry("properties.TAGS", "new");
  }

  /** Returns the bytes of a page's listings: hexadecimal digits and quoted texts. */
  private static byte[] listings(String page) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Pattern token = Pattern.compile("'([^']*)'|\\S+");
    Pattern.compile("(?s)```text\n(.*?)```")
        .matcher(Files.readString(PAGES.resolve(page)))
        .results()
        .flatMap(listing -> token.matcher(listing.group(1).replaceAll("#.*", "")).results())
        .map(
            part ->
                part.group(1) == null
                    ? HexFormat.of().parseHex(part.group())
                    : part.group(1).getBytes(UTF_8))
        .forEach(bytes::writeBytes);
    return bytes.toByteArray();
  }
}
