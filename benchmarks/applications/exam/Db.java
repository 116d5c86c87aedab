// SPDX-License-Identifier: Apache-2.0
package exam;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** One SQLite connection. Outside transaction(), each statement commits by itself. */
final class Db implements AutoCloseable {
  private final Connection connection;

  Db(Path file) throws SQLException {
    connection = DriverManager.getConnection("jdbc:sqlite:" + file + "?busy_timeout=10000");
  }

  synchronized void transaction(App.Task body) throws Exception {
    update("BEGIN IMMEDIATE");
    try {
      body.run();
      update("COMMIT");
    } catch (Throwable e) {
      update("ROLLBACK");
      throw e;
    }
  }

  synchronized int update(String sql, Object... args) throws SQLException {
    try (PreparedStatement statement = prepare(sql, args)) {
      return statement.executeUpdate();
    }
  }

  synchronized List<String> column(String sql, Object... args) throws SQLException {
    try (PreparedStatement statement = prepare(sql, args);
        ResultSet rows = statement.executeQuery()) {
      List<String> values = new ArrayList<>();
      while (rows.next()) {
        values.add(rows.getString(1));
      }
      return values;
    }
  }

  String one(String sql, Object... args) throws SQLException {
    return column(sql, args).get(0);
  }

  boolean has(String sql, Object... args) throws SQLException {
    return !column(sql, args).isEmpty();
  }

  private PreparedStatement prepare(String sql, Object... args) throws SQLException {
    PreparedStatement statement = connection.prepareStatement(sql);
    for (int i = 0; i < args.length; i++) {
      statement.setObject(i + 1, args[i]);
    }
    return statement;
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
