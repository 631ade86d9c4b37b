/**
 * The XML representation of the cluster information base (CIB): reading, writing and schema
 * upgrades.
 */
package io.rulemaker.cib;
