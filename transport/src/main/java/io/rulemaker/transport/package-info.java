/** The message bus: the Camel routes that carry messages between members, and the wire format. */
package io.rulemaker.transport;
