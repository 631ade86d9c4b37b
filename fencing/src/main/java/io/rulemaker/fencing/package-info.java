/** Runs fence agents, and finds the devices that can fence a node (L-28 to L-31). */
package io.rulemaker.fencing;
