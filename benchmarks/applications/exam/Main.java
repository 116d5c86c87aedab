// SPDX-License-Identifier: Apache-2.0
package exam;

import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The command line. */
public final class Main {
  private static final Map<String, Supplier<App>> APPS =
      Map.of(
          "checkout",
          Apps.Checkout::new,
          "wallet",
          Apps.Wallet::new,
          "shipping",
          Apps.Shipping::new,
          "tickets",
          Apps.Tickets::new,
          "prices",
          Apps.Prices::new,
          "receipts",
          Apps.Receipts::new,
          "billing",
          Apps.Billing::new,
          "sales",
          Apps.Sales::new);
  private static final List<String> VARIANTS =
      APPS.keySet().stream()
          .sorted()
          .flatMap(app -> List.of(app + "-bug", app + "-ok").stream())
          .toList();

  public static void main(String[] args) {
    System.getProperties().putIfAbsent("rocketmq.log.root", "logs");
    System.getProperties().putIfAbsent("rocketmq.client.rebalance.waitInterval", "2000");
    try {
      List<App> apps =
          Arrays.stream(args)
              .skip(1)
              .flatMap(arg -> Arrays.stream(arg.split(",")))
              .distinct()
              .map(Main::create)
              .toList();
      if (args.length == 1 && args[0].equals("list")) {
        VARIANTS.forEach(System.out::println);
        return;
      }
      switch (apps.isEmpty() ? "" : args[0]) {
        case "run" -> apps.forEach(app -> app.launch(true));
        case "drain" -> apps.forEach(app -> app.launch(false));
        case "check" -> System.exit(inspect(apps, false));
        case "audit" -> System.exit(inspect(apps, true));
        default ->
            throw new IllegalArgumentException("usage: list | (run|drain|check|audit) VARIANT...");
      }
    } catch (Exception e) {
      System.err.println(e);
      System.exit(2);
    }
  }

  private static App create(String name) {
    if (!VARIANTS.contains(name)) {
      throw new IllegalArgumentException("unknown variant " + name);
    }
    App app = APPS.get(name.split("-")[0]).get();
    app.name = name;
    app.fixed = name.endsWith("-ok");
    return app;
  }

  private static int inspect(List<App> apps, boolean audit) throws Exception {
    int status = 0;
    for (App app : apps) {
      if (!Files.exists(app.file())) {
        System.err.println("no database yet: " + app.file());
        continue;
      }
      try (Db db = new Db(app.file())) {
        if (!db.has("SELECT 1 FROM sqlite_master WHERE name = 'runs'")) {
          continue; // The schema is not committed yet.
        }
        List<String> wrong = app.violations(db);
        if (!wrong.isEmpty()) {
          status = 1;
          System.out.println(
              "WRONG "
                  + app.name
                  + ": "
                  + wrong.size()
                  + " "
                  + (audit ? wrong : wrong.subList(0, Math.min(3, wrong.size()))));
        }
        if (audit) {
          reportMissing(app.name, db);
        }
      }
    }
    return status;
  }

  private static void reportMissing(String name, Db db) throws Exception {
    System.out.println(
        name
            + ": orders="
            + db.one("SELECT count(*) FROM orders")
            + " effects="
            + db.one("SELECT count(*) FROM effects")
            + " starts="
            + db.one("SELECT count(*) FROM runs"));
    db.column(
            """
            SELECT printf('MISSING %s age=%.1fs overtaken_by=%d', key,
                (SELECT max(at) FROM orders) - at,
                (SELECT count(*) FROM orders later
                 WHERE later.id > o.id AND later.key IN (SELECT key FROM effects)))
            FROM orders o WHERE key NOT IN (SELECT key FROM effects) ORDER BY id
            """)
        .forEach(System.out::println);
  }
}
