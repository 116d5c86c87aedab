package org.ordeal.maven;

import java.io.IOException;
import javax.inject.Inject;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.eclipse.aether.RepositorySystem;

/** Prints the clusters, faults and expected minutes of the gate, and starts nothing. */
@Mojo(name = "dry-run", requiresDependencyResolution = ResolutionScope.RUNTIME, threadSafe = true)
public final class DryRunMojo extends PlanMojo {

  /** Creates the goal. */
  @Inject
  public DryRunMojo(RepositorySystem resolver) {
    super(resolver);
  }

  @Override
  void run() throws IOException, MojoFailureException {
    ordeal(gate("--dry-run")).requireSuccess();
  }
}
