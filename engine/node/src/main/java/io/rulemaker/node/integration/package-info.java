/** Sends cluster events to external systems and receives messages from them. */
package io.rulemaker.node.integration;
