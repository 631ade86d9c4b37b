/**
 * Reads the configuration section of a CIB into nodes, resources and options (chapter 01, chapter
 * 04 §2, chapter 05 §2).
 */
package io.rulemaker.scheduler.config;
