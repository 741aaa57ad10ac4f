@echo off
rem Runs the node of this folder in this window, until Ctrl-C or shutdown.cmd. See startup.cmd --help.
setlocal
call "%~dp0common.cmd"
if errorlevel 1 exit /b 1
cd /d "%BASE%"
if errorlevel 1 goto no_drive
if not exist logs mkdir logs
>logs\start.out echo this node runs in the foreground; its output goes to the terminal
%RUN_JAVA% %HEAP% -XX:+ExplicitGCInvokesConcurrent -XX:+ExitOnOutOfMemoryError -XX:ErrorFile=logs\hs_err_pid%%p.log ^
    %PHAROS_JAVA_OPTS% %JAVA_OPT% %JAVA_OPTS% dev.pharos.server.bootstrap.Main start ^
    "--data=%BASE%\data" --script=startup.cmd --report=logs\start.out %*
exit /b %errorlevel%

:no_drive
>&2 echo pharos: "%BASE%" is on no drive of this machine: unpack the zip on one
exit /b 1
