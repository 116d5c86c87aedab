package org.ordeal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CaseTree;
import com.sun.source.tree.DefaultCaseLabelTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps the methods of the judge simple. A lambda counts as part of its method. */
class ComplexityTest {
  private static final int MAX_CYCLOMATIC_COMPLEXITY = 15;

  @ParameterizedTest
  @ValueSource(strings = {"../checks/src/main/java", "src/main/java"})
  void shouldHaveNoComplexMethod(Path sources) throws IOException {
    var compiler = ToolProvider.getSystemJavaCompiler();
    Map<String, Integer> methods = new TreeMap<>();
    try (var files = compiler.getStandardFileManager(null, null, null);
        Stream<Path> all = Files.walk(sources)) {
      var units =
          files.getJavaFileObjectsFromPaths(
              all.filter(one -> one.toString().endsWith(".java")).toList());
      for (var unit :
          ((JavacTask) compiler.getTask(null, files, null, null, null, units)).parse()) {
        new Decisions(methods)
            .scan(unit, Path.of(unit.getSourceFile().getName()).getFileName() + ":");
      }
    }
    assertThat(methods.values()).anyMatch(complexity -> complexity > 5);
    assertThat(methods.entrySet())
        .filteredOn(one -> one.getValue() > MAX_CYCLOMATIC_COMPLEXITY)
        .isEmpty();
  }

  private static final class Decisions extends TreeScanner<Boolean, String> {
    private final Map<String, Integer> methods;
    private int count;

    Decisions(Map<String, Integer> methods) {
      this.methods = methods;
    }

    @Override
    public Boolean scan(@Nullable Tree tree, String file) {
      int before = count;
      super.scan(tree, file);
      if (tree instanceof MethodTree method) {
        methods.merge(file + method.getName(), 1 + count - before, Math::max);
      } else if (tree != null && decides(tree)) {
        count++;
      }
      return true;
    }

    private static boolean decides(Tree tree) {
      return switch (tree.getKind()) {
        case IF,
            FOR_LOOP,
            ENHANCED_FOR_LOOP,
            WHILE_LOOP,
            DO_WHILE_LOOP,
            CATCH,
            CONDITIONAL_EXPRESSION,
            CONDITIONAL_AND,
            CONDITIONAL_OR ->
            true;
        case CASE -> !(((CaseTree) tree).getLabels().getFirst() instanceof DefaultCaseLabelTree);
        default -> false;
      };
    }
  }
}
