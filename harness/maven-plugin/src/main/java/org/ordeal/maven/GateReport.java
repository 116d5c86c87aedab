package org.ordeal.maven;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import org.apache.maven.plugin.MojoFailureException;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** The JUnit XML of a gate. */
final class GateReport {
  private static final int MAX_LISTED = 10;

  /** The class of the test cases that are about the whole gate. */
  private static final String SUMMARY_CLASS = "ordeal.summary";

  private final int tests;
  private final int skipped;
  private final List<String> failures;
  private final List<String> errors;

  /** The output of the failed test cases. The last lines of each are links to its evidence. */
  private final List<String> failureOutput = new ArrayList<>();

  private GateReport(Document xml) {
    tests = xml.getElementsByTagName("testcase").getLength();
    skipped = xml.getElementsByTagName("skipped").getLength();
    failures = messages(xml.getElementsByTagName("failure"));
    errors = messages(xml.getElementsByTagName("error"));
    NodeList outputs = xml.getElementsByTagName("system-out");
    for (int i = 0; i < outputs.getLength(); i++) {
      Element test = (Element) outputs.item(i).getParentNode();
      if (test.getTagName().equals("testcase")
          && test.getElementsByTagName("failure").getLength() > 0) {
        Collections.addAll(failureOutput, outputs.item(i).getTextContent().split("\n", -1));
      }
    }
  }

  /**
   * Copies the report that Ordeal has written to the place where CI servers look for it.
   *
   * @return the counts of an open gate
   * @throws MojoFailureException unless both the report and the exit code say that it is open
   */
  static String publish(CommandResult result, Path written, Path published, MavenCommands commands)
      throws IOException, MojoFailureException {
    GateReport report = Files.exists(written) ? read(written) : null;
    if (report == null || report.passed() != (result.exitCode() == 0)) {
      String reason =
          result.exitCode() == 0
              ? "Ordeal ended well, but " + written + " shows no pass."
              : result.error();
      writeUntested(published, reason);
      throw new MojoFailureException("The gate is closed. " + reason);
    }
    Files.copy(written, published, StandardCopyOption.REPLACE_EXISTING);
    if (result.exitCode() == 0) {
      return report.counts();
    }
    String why =
        result.exitCode() == CommandResult.FAILED
            ? "\n" + report.problems() + report.repeatAdvice(written, commands)
            : " " + result.error() + "\n";
    throw new MojoFailureException(
        "The gate is closed." + why + "See " + written.resolveSibling("index.html"));
  }

  /** Returns a line with the command that repeats the first failure; empty if there is none. */
  private String repeatAdvice(Path written, MavenCommands commands) {
    for (String line : failureOutput) {
      String translated = commands.translate(line);
      if (!translated.equals(line)) {
        return translated + "\n";
      }
      if (line.endsWith("/report.html")) {
        Path run = written.resolveSibling(line).normalize().getParent();
        if (run != null && Files.exists(run.resolve("spec.json"))) {
          return "Repeat it: " + commands.repeat(run) + "\n";
        }
      }
    }
    return "";
  }

  static GateReport read(Path file) throws IOException {
    try {
      return new GateReport(
          DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile()));
    } catch (ParserConfigurationException | SAXException e) {
      throw new IOException(file + " is no JUnit XML: " + e.getMessage(), e);
    }
  }

  /** Returns the messages of single guarantees, and then those that sum them up. */
  private static List<String> messages(NodeList problems) {
    List<String> messages = new ArrayList<>();
    List<String> summaries = new ArrayList<>();
    for (int i = 0; i < problems.getLength(); i++) {
      Element problem = (Element) problems.item(i);
      Element test = (Element) problem.getParentNode();
      String name = test.getAttribute("name");
      String line = name + (name.endsWith("?") ? " " : ": ") + problem.getAttribute("message");
      (test.getAttribute("classname").equals(SUMMARY_CLASS) ? summaries : messages).add(line);
    }
    messages.addAll(summaries);
    return messages;
  }

  /** Writes a report with one error, for a gate that has decided nothing. */
  static void writeUntested(Path file, String reason) throws IOException {
    try (OutputStream out = Files.newOutputStream(file)) {
      XMLStreamWriter xml = XMLOutputFactory.newInstance().createXMLStreamWriter(out, "UTF-8");
      xml.writeStartDocument("UTF-8", "1.0");
      xml.writeStartElement("testsuite");
      xml.writeAttribute("name", "ordeal");
      xml.writeAttribute("tests", "1");
      xml.writeAttribute("errors", "1");
      xml.writeStartElement("testcase");
      xml.writeAttribute("classname", "ordeal");
      xml.writeAttribute("name", "gate");
      xml.writeEmptyElement("error");
      xml.writeAttribute("message", reason.replaceAll("\\p{Cntrl}", " "));
      xml.writeEndDocument();
      xml.close();
    } catch (XMLStreamException e) {
      throw new IOException(file + " could not be written: " + e.getMessage(), e);
    }
  }

  /** Returns whether a test has run, and none has a failure or an error. */
  private boolean passed() {
    return tests > skipped && failures.isEmpty() && errors.isEmpty();
  }

  /** Returns the counts in the words of Surefire and Failsafe. */
  private String counts() {
    return String.format(
        "Tests run: %s, Failures: %s, Errors: %s, Skipped: %s",
        tests, failures.size(), errors.size(), skipped);
  }

  /** Returns a line for each of the first problems; broken guarantees come first. */
  String problems() {
    List<String> all = new ArrayList<>(failures);
    all.addAll(errors);
    StringBuilder lines = new StringBuilder();
    all.stream().limit(MAX_LISTED).forEach(one -> lines.append("  ").append(one).append('\n'));
    if (all.size() > MAX_LISTED) {
      lines.append("  and ").append(all.size() - MAX_LISTED).append(" more\n");
    }
    return lines.toString();
  }
}
