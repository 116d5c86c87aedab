package org.ordeal.simulation.patch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.objectweb.asm.tree.ClassNode;

class JdkPatchTest {

  @Test
  void shouldAcceptOnlyTheJdkThatItKnows() {
    assertThat(JdkPatch.refusal(Runtime.Version.parse("25.0.3"), "Linux")).isEmpty();
    assertThat(JdkPatch.refusal(Runtime.Version.parse("26"), "Linux").orElseThrow())
        .contains("JDK 26", "other runtimes");
    assertThat(JdkPatch.refusal(Runtime.Version.parse("25"), "Mac OS X").orElseThrow())
        .contains("Mac OS X");
  }

  @Test
  void shouldNameEachMemberThatAJdkLacks() {
    JdkRewriter rewriter = new JdkRewriter(KernelClasses.read());
    ClassNode emptied = new ClassNode();
    emptied.name = "java/lang/VirtualThread";

    rewriter.rewrite(emptied);

    assertThat(rewriter.missing())
        .contains("java/lang/VirtualThread.state", "java/lang/VirtualThread.schedule");
  }
}
