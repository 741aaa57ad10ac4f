@echo off
rem Command line for a running node, by default the one of this folder. See pharos.cmd --help.
setlocal
call "%~dp0common.cmd"
if errorlevel 1 exit /b 1
if defined JAVA_TOOL_OPTIONS call :tool_options
if defined JDK_JAVA_OPTIONS call :launcher_options
if defined _JAVA_OPTIONS call :final_options
rem The JVM would print its warnings to standard output, in the middle of a command's result.
set "HEAP=%HEAP% -XX:+DisplayVMOutputToStderr -Xlog:disable -Xlog:all=warning:stderr"
if "%~1"=="settings" goto like_a_start
if "%~1"=="doctor" goto like_a_start
%RUN_JAVA% %HEAP% -XX:TieredStopAtLevel=1 dev.pharos.server.cli.CliMain %*
exit /b %errorlevel%

:like_a_start
rem The running node already uses the JMX port and the debug port.
set CLI_OPTIONS=-Dunused %PHAROS_JAVA_OPTS% %JAVA_OPT% %JAVA_OPTS%
set CLI_OPTIONS=%CLI_OPTIONS: -Dcom.sun.management= -Dunused%
set CLI_OPTIONS=%CLI_OPTIONS: -agent= -Dunused%
set CLI_OPTIONS=%CLI_OPTIONS: -javaagent= -Dunused%
%RUN_JAVA% %HEAP% %CLI_OPTIONS% dev.pharos.server.cli.CliMain %* --script=startup.cmd
exit /b %errorlevel%

rem Java accepts single quotes in these variables. Double quotes would end the quoting of cmd.
:tool_options
set "GIVEN= %JAVA_TOOL_OPTIONS:"='%"
call :keep_cli_options JAVA_TOOL_OPTIONS
exit /b

:launcher_options
set "GIVEN= %JDK_JAVA_OPTIONS:"='%"
call :keep_cli_options JDK_JAVA_OPTIONS
exit /b

:final_options
set "GIVEN= %_JAVA_OPTIONS:"='%"
call :keep_cli_options _JAVA_OPTIONS
exit /b

rem Disables the options in GIVEN that would use the ports or the files of the running node, and sets
rem the named variable. The options become unused properties, because cmd cannot split quoted words.
:keep_cli_options
set "KEPT=%GIVEN: -agent= -Dunused%"
set "KEPT=%KEPT: -javaagent= -Dunused%"
set "KEPT=%KEPT: -Xrun= -Dunused%"
set "KEPT=%KEPT: -Xlog= -Dunused%"
set "KEPT=%KEPT: -verbose= -Dunused%"
set "KEPT=%KEPT: -Dcom.sun.management= -Dunused%"
set "KEPT=%KEPT: -XX:StartFlightRecording= -Dunused%"
if not "%KEPT%"=="%GIVEN%" set "%1=%KEPT%"
exit /b
