/**
 * The part of the possible situations that stored runs have tested.
 *
 * <p>A situation is what a fault met: workload, fault, role of the node, moment and flush mode. Few
 * failures need more than two of these together (Kuhn, Wallace and Gallo, "Software fault
 * interactions and implications for software testing", IEEE TSE 2004), so pairs are counted. A
 * large number says that much was tried, and nothing of how likely a defect is.
 */
@NullMarked
package org.ordeal.campaigns.coverage;

import org.jspecify.annotations.NullMarked;
