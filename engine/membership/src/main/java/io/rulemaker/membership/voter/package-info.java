/** The voters: members, as leaders or followers, and the witness of a two-node cluster. */
package io.rulemaker.membership.voter;
