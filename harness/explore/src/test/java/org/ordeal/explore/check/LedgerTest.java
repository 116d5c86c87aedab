package org.ordeal.explore.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.explore.check.Ledger.LedgerEntry;
import org.ordeal.explore.check.Ledger.LoadRequest;
import org.ordeal.explore.check.Ledger.RequestType;
import org.ordeal.explore.check.Ledger.SendReceipt;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;

class LedgerTest {

  @Test
  void shouldRefuseTheLedgerOfAVersionThatSentOtherMessages(@TempDir Path directory)
      throws Exception {
    LoadRequest send = new LoadRequest(RequestType.SEND, "m0", 0, 20, 0);
    Ledger own = new Ledger(List.of(new LedgerEntry(send, SendReceipt.NONE, 0, 1, 0)), Set.of());
    Path file = directory.resolve("ledger.json");
    Documents.write(file, own);
    assertThat(Ledger.read(file)).isEqualTo(own);

    Documents.write(file, new Ledger(own.entries(), Set.of(), own.form() + 1));
    assertThatThrownBy(() -> Ledger.read(file))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("sent other messages");
  }
}
