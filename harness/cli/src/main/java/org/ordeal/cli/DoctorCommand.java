package org.ordeal.cli;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cluster.container.ContainerDoctor;
import org.ordeal.cluster.container.ContainerRuntime;
import org.ordeal.cluster.process.ProcessRuntime;
import org.ordeal.cluster.runtime.Doctor;
import org.ordeal.cluster.runtime.Doctor.Diagnosis;
import org.ordeal.cluster.simulation.worker.SimulationDoctor;
import org.ordeal.model.failure.ExitCode;
import picocli.CommandLine.Command;

/** {@code ordeal doctor}. */
@Command(
    name = "doctor",
    description = "Shows what works on this machine, and what is missing.",
    footer = "  ordeal doctor")
final class DoctorCommand extends Subcommand {

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter out = out();
    ProcessRuntime.sweep(out::println);
    ContainerRuntime.sweep(out::println);
    List<Diagnosis> diagnoses = new ArrayList<>(Doctor.examine());
    diagnoses.add(SimulationDoctor.examine());
    diagnoses.addAll(ContainerDoctor.examine());
    boolean fit = diagnoses.stream().noneMatch(one -> one.state() == Doctor.Health.FATAL);
    for (Diagnosis diagnosis : diagnoses) {
      out.printf(
          "%-8s %-18s %s%n", diagnosis.state().label(), diagnosis.subject(), diagnosis.message());
    }
    out.println(
        fit
            ? "This machine can run what is marked ok."
            : "The process runtime, which everything else builds on, cannot run here.");
    return (fit ? ExitCode.PASS : ExitCode.ENVIRONMENT).number();
  }
}
