/** Tests that provoke a finding, and run the command that its remedy prints. */
package dev.pharos.testkit.remedy;
