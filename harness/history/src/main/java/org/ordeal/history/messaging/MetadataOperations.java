package org.ordeal.history.messaging;

/**
 * The words for operations on topics and consumer groups. The key is the broker group; a name is
 * used for one creation and one deletion only, and begins with its kind: {@code topic/a}, {@code
 * group/a}.
 */
public final class MetadataOperations {

  /** The start of the names that a load creates and deletes. */
  public static final String PREFIX = "ordeal-churn-";

  /** Create a name; value the name. */
  public static final String CREATE = "create";

  /** Delete a name; value the name. */
  public static final String DELETE = "delete";

  /** Ask the leader for every name it knows; ok value a list of them. */
  public static final String LIST = "list";

  /** Follows a listed name whose settings are not those that it was given. */
  public static final String ALTERED = " (altered)";

  private MetadataOperations() {}
}
