// Runs the TypeScript compiler and ESLint on one program. Separate runs would each compute all types.
import process from 'node:process';
import { ESLint } from 'eslint';
import ts from 'typescript';

const { config, error } = ts.readConfigFile('tsconfig.json', ts.sys.readFile);
const { fileNames, options, errors } = ts.parseJsonConfigFileContent(config, ts.sys, process.cwd());
const host = ts.createCompilerHost(options, /* setParentNodes= */ true);
const program = ts.createProgram(fileNames, options, host, undefined, error ? [error] : errors);
const typeErrors = ts.getPreEmitDiagnostics(program);
process.stdout.write(ts.formatDiagnostics(typeErrors, host));

const eslint = new ESLint({
  overrideConfig: {
    files: ['**/*.{ts,tsx}', 'catalogues.js'],
    languageOptions: { parserOptions: { programs: [program] } },
  },
});
const results = await eslint.lintFiles('.');
const formatter = await eslint.loadFormatter();
process.stdout.write(await formatter.format(results));

if (typeErrors.length > 0 || results.some((result) => result.errorCount > 0)) process.exitCode = 1;
