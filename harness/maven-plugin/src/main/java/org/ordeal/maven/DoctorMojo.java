package org.ordeal.maven;

import java.io.IOException;
import java.util.Collections;
import javax.inject.Inject;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.eclipse.aether.RepositorySystem;

/** Tries each prerequisite of Ordeal on this machine, and shows what is missing. */
@Mojo(name = "doctor", aggregator = true, threadSafe = true)
public final class DoctorMojo extends OrdealMojo {

  /** Creates the goal. */
  @Inject
  public DoctorMojo(RepositorySystem resolver) {
    super(resolver);
  }

  @Override
  void run() throws IOException, MojoFailureException {
    ordeal(Collections.singletonList("doctor")).requireSuccess();
  }
}
