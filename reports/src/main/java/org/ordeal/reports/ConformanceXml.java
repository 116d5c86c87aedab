package org.ordeal.reports;

import static org.ordeal.reports.JunitXml.attribute;
import static org.ordeal.reports.JunitXml.seconds;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import org.ordeal.reports.ConformanceReport.Case;
import org.ordeal.reports.ConformanceReport.Difference;
import org.ordeal.reports.ConformanceReport.Outcome;
import org.ordeal.reports.html.AtomicFile;

/** {@code junit.xml} of a comparison with Apache RocketMQ: one test case per case. Stateless. */
public final class ConformanceXml {
  private ConformanceXml() {}

  /**
   * Writes the file.
   *
   * @return the file
   */
  public static Path write(ConformanceReport report, Path file) throws IOException {
    return AtomicFile.write(
        file, out -> JunitXml.document(out, file.toString(), xml -> suite(xml, report)));
  }

  private static void suite(XMLStreamWriter xml, ConformanceReport report)
      throws XMLStreamException {
    xml.writeStartElement("testsuite");
    attribute(xml, "name", "ordeal.conformance." + report.system().replace('.', '_'));
    attribute(xml, "tests", Integer.toString(report.cases().size()));
    attribute(xml, "failures", Integer.toString(report.with(Outcome.DIFFERENT).size()));
    attribute(
        xml,
        "errors",
        Integer.toString(
            report.with(Outcome.UNRECORDED).size() + report.with(Outcome.UNSTEADY).size()));
    attribute(xml, "time", seconds(report.seconds()));
    for (Case each : report.cases()) {
      testCase(xml, each);
    }
    xml.writeEndElement();
  }

  private static void testCase(XMLStreamWriter xml, Case each) throws XMLStreamException {
    xml.writeStartElement("testcase");
    attribute(xml, "classname", "ordeal.conformance." + each.area());
    attribute(xml, "name", each.name());
    attribute(xml, "time", seconds(each.seconds()));
    if (!each.passed()) {
      boolean differs = each.comparison().outcome() == Outcome.DIFFERENT;
      xml.writeStartElement(differs ? "failure" : "error");
      attribute(xml, "message", each.shows());
      details(xml, each);
      xml.writeEndElement();
    }
    xml.writeEndElement();
  }

  private static void details(XMLStreamWriter xml, Case each) throws XMLStreamException {
    xml.writeCharacters(
        JunitXml.clean(
            each.comparison().differences().stream()
                .map(Difference::text)
                .collect(Collectors.joining("\n", each.comparison().note() + "\n", "\n"))));
  }
}
