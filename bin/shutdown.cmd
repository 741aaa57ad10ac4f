@echo off
rem Stops the node of this folder, and returns when it has ended.
setlocal
if not "%~1"=="" goto usage
call "%~dp0common.cmd"
if errorlevel 1 exit /b 1
rem These options are meant for the node, and may open its JMX port or its debug port.
set "JAVA_TOOL_OPTIONS="
set "JDK_JAVA_OPTIONS="
set "_JAVA_OPTIONS="
%RUN_JAVA% dev.pharos.server.cli.ShutdownMain "%BASE%\data"
exit /b %errorlevel%

:usage
echo usage: shutdown.cmd       stop the node of this folder
exit /b 1
