/** The interfaces between the engine and its environment, and the records that they exchange. */
package io.rulemaker.controller.port;
