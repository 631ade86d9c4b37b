/** Creates the actions that an assignment requires (chapter 06, chapter 05 §6 and §9). */
package io.rulemaker.scheduler.act;
