/** The tools that report membership, quorum and links. */
package io.rulemaker.tools.membership;
