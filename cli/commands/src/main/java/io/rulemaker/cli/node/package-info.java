/** The commands that run on one node: its service, the witness, agents and their tools. */
package io.rulemaker.cli.node;
