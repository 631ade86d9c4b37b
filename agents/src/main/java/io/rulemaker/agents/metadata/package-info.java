/** Parses the metadata that agents print. */
package io.rulemaker.agents.metadata;
