@echo off
rem Command line for a running node, by default the one of this folder. See pharos.cmd --help.
setlocal
call "%~dp0common.cmd"
if errorlevel 1 exit /b 1
if "%~1"=="settings" goto like_a_start
if "%~1"=="doctor" goto like_a_start
%RUN_JAVA% %HEAP% -XX:TieredStopAtLevel=1 dev.pharos.server.cli.CliMain %*
exit /b %errorlevel%

:like_a_start
%RUN_JAVA% %HEAP% %PHAROS_JAVA_OPTS% %JAVA_OPT% %JAVA_OPTS% dev.pharos.server.cli.CliMain %* --script=startup.cmd
exit /b %errorlevel%
