/** The part of a node service in the upgrade of its cluster. */
package io.rulemaker.node.upgrade;
