/** The voters: members, as leaders or followers, and the witness of a two-node cluster. */
@NullMarked
package io.rulemaker.membership.voter;

import org.jspecify.annotations.NullMarked;
