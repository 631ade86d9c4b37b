/** The local checks on which fencing depends: watchdog, SBD, restarts and the data directory. */
package io.rulemaker.node.safety;
