/** Authorizes and routes the requests of local clients. */
package io.rulemaker.node.request;
