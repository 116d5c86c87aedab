package org.ordeal.faults.toxiproxy;

/** A request that cannot be carried out: the message and the HTTP status that the client gets. */
final class ApiException extends Exception {

  private final int status;

  ApiException(int status, String message) {
    super(message);
    this.status = status;
  }

  static ApiException badRequestBody(String reason) {
    return new ApiException(400, "bad request body: " + reason);
  }

  /** A failure of the network: the Go server has no status of its own for these. */
  static ApiException internal(String message) {
    return new ApiException(500, message);
  }

  int status() {
    return status;
  }
}
