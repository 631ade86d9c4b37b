/** Reads and writes archives, and redacts secrets from their contents. */
package io.rulemaker.node.archive;
