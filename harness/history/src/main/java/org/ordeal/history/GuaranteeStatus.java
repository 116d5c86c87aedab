package org.ordeal.history;

/**
 * Says whether a run has put a guarantee to the test. The failures of the run say whether it held.
 *
 * @param required whether the user has asked for it; if so, a run that did not test it is unknown
 * @param reason why it was not tested, as a clause without a full stop; empty if it was tested
 */
public record GuaranteeStatus(
    GuaranteeKind kind, boolean tested, boolean required, String reason) {}
