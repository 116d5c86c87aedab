/** The kinds of try: how each is made, and how its evidence becomes symptoms for the gate. */
@NullMarked
package org.ordeal.suite.trial;

import org.jspecify.annotations.NullMarked;
