package org.ordeal.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.SampleFaults;

/** Tests the traits that the built-in faults declare. */
class BuiltInTraitsTest {

  @Test
  void shouldDeclareTraitsAndAWordingForEveryFault() {
    assertThat(FaultRegistry.all())
        .isNotEmpty()
        .allSatisfy(
            fault -> {
              FaultTraits traits = fault.traits(Map.of());
              assertThat(traits.effects()).as(fault.name()).doesNotContain(Trait.UNKNOWN);
              // A pause of the load hits no node.
              String subject = fault.name().equals("idle") ? "producers" : "{nodes}";
              assertThat(traits.wording()).as(fault.name()).containsAnyOf(subject, "{cut}");
            });
  }

  @Test
  void shouldAgreeWithTheTraitsThatTestsUse() {
    assertThat(FaultRegistry.all())
        .filteredOn(fault -> !SampleFaults.traits(fault.name(), Map.of()).has(Trait.UNKNOWN))
        .hasSize(27)
        .allSatisfy(
            fault ->
                assertThat(SampleFaults.traits(fault.name(), Map.of()).effects())
                    .as(fault.name())
                    .isEqualTo(fault.traits(Map.of()).effects()));
  }

  @ParameterizedTest
  @CsvSource({
    "disk-error, operation, fsync, nothing, true, false",
    "disk-error, operation, write, restart, true, true",
    "disk-error, operation, read, reboot, true, true",
    "disk-error, operation, read, restart, false, true",
    "disk-error, operation, read, nothing, false, false",
    "disk-link, toxic, latency, reboot, false, false",
    "disk-link, toxic, bandwidth, reboot, false, false",
    "disk-link, toxic, timeout, nothing, true, false",
    "disk-link, toxic, reset_peer, reboot, true, true"
  })
  void shouldDropDataOnlyWhereSyncsFailOrTheDiskIsReplaced(
      String fault, String attribute, String value, String after, boolean drops, boolean kills) {
    Map<String, Object> attributes = Map.of(attribute, value, "after", after);
    FaultTraits traits = FaultRegistry.named(fault).orElseThrow().traits(attributes);

    assertThat(traits.dropsUnsynced()).isEqualTo(drops);
    assertThat(traits.has(Trait.ENDS_PROCESS)).isEqualTo(kills);
    assertThat(SampleFaults.traits(fault, attributes).effects()).isEqualTo(traits.effects());
  }

  @ParameterizedTest
  @CsvSource({"fsync, Syncs", "write, Writes", "read, Reads"})
  void shouldNameTheOperationsThatFailed(String operation, String word) {
    Fault fault = FaultRegistry.named("disk-error").orElseThrow();

    assertThat(fault.traits(Map.of("operation", operation)).wording())
        .startsWith(word + " of the disk");
  }
}
