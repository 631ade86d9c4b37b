/** Reads and writes {@code .tar.gz} archives. */
package io.rulemaker.node.archive;
