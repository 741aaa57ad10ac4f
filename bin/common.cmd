@echo off
rem Called by the other scripts of Windows. Sets BASE to the unpacked folder, and RUN_JAVA to the command
rem that runs a class of its jars. Looks for Java in the order of common.sh.
for %%f in ("%~dp0..") do set "BASE=%%~ff"
if not exist "%BASE%\lib" goto no_distribution

set "FOUND="
if defined PHAROS_JAVA_HOME goto chosen_java
if defined JAVA_HOME call :try "%JAVA_HOME:"=%"
for %%f in (java.exe) do if not "%%~$PATH:f"=="" call :try "%%~dp$PATH:f.."
for /d %%f in ("%ProgramFiles%\Eclipse Adoptium\*" "%ProgramFiles%\Java\*") do call :try "%%~f"
for /d %%f in ("%ProgramFiles%\Microsoft\jdk*" "%USERPROFILE%\.jdks\*") do call :try "%%~f"
if defined FOUND goto found
>&2 echo pharos: no JDK 25 or newer found: set PHAROS_JAVA_HOME, or install one with: winget install EclipseAdoptium.Temurin.25.JDK
exit /b 1

:chosen_java
call :try "%PHAROS_JAVA_HOME:"=%"
if defined FOUND goto found
>&2 echo pharos: PHAROS_JAVA_HOME is "%PHAROS_JAVA_HOME:"=%" (expected: the folder of a JDK 25 or newer)
exit /b 1

:found
set RUN_JAVA="%FOUND%\bin\java.exe" -cp "%BASE%\lib\*" "-Dnacos.home=%BASE%" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
set "HEAP="
if defined JVM_XMS set "HEAP=-Xms%JVM_XMS%"
if defined JVM_XMX set "HEAP=%HEAP% -Xmx%JVM_XMX%"
exit /b 0

:no_distribution
>&2 echo pharos: "%BASE%" is not a distribution: unpack pharos-server-VERSION.zip, and use its scripts
exit /b 1

rem Sets FOUND to this folder, if it is the first whose release file names Java 25 or newer.
:try
if defined FOUND exit /b
if not exist "%~1\bin\java.exe" exit /b
if not exist "%~1\release" exit /b
set "FEATURE=0"
for /f "usebackq tokens=1,2 delims=.=" %%a in ("%~1\release") do if "%%a"=="JAVA_VERSION" set "FEATURE=%%b"
set "FEATURE=%FEATURE:"=%"
if %FEATURE% geq 25 set "FOUND=%~f1"
exit /b
