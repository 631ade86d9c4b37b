/** A node's HTTPS server, including the web console, and the corresponding client. */
package io.rulemaker.node.https;
