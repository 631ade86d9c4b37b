/** The local files of a node: {@code node.yaml}, keys and the data directory. */
package io.rulemaker.node.config;
