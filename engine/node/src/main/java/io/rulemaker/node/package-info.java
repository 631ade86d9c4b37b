/** The node service, which connects a member to the bus, the disk, the agents and its clients. */
package io.rulemaker.node;
