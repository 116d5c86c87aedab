/**
 * Conformance: raw requests of RocketMQ's remoting protocol, and the answers of Apache RocketMQ.
 *
 * <p>A {@link org.ordeal.conformance.ConformanceCase} is data: requests in order, written as calls
 * of the {@link org.ordeal.conformance.RequestTemplates}. {@link org.ordeal.conformance.CaseRun}
 * sends them to a broker and a NameServer and keeps what came back. {@link
 * org.ordeal.conformance.AnswerView} makes names and values of each answer; {@link
 * org.ordeal.conformance.AnswerRecorder} finds out from several passes which values vary; {@link
 * org.ordeal.conformance.AnswerComparison} compares a pass with the recorded answers.
 *
 * <pre>
 *   cases/AREA.yaml --&gt; CaseRun --&gt; AnswerView --&gt; AnswerRecorder --&gt; answers/AREA.json
 *                                       |                                     |
 *                                       +--------&gt; AnswerComparison &lt;---------+
 * </pre>
 */
@NullMarked
package org.ordeal.conformance;

import org.jspecify.annotations.NullMarked;
