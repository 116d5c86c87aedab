package org.ordeal.reports.html;

/**
 * A line of the first screen of a page.
 *
 * @param anchor the id of the part of the page that says more; empty for none
 */
public record KeyFact(String label, String text, String anchor) {}
