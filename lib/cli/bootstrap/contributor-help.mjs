// The commands that only a clone has, with their arguments and options.

/** @typedef {[usage: string, description: string]} Option */
/** @typedef {{ does: string, takes: string, options: Option[], printsOwnHelp?: boolean }} Help */

/** @type {Option} */
export const envFile = ['--env-file=FILE', 'read settings from a file with NAME=value lines']
/** @type {Option} */
const date = ['--date DATE', 'run the tests on another day, such as 2028-02-29']
/** @type {Option} */
const inOrder = ['--in-order', 'run the files in one worker, in the given order']

/** @type {Record<string, Help>} */
export const contributorHelp = {
  dev: { does: 'Run the site with hot reload.', takes: '', options: [envFile] },
  test: { does: 'Run the quick tests, or only these files.', takes: '[FILE...]', options: [date, inOrder] },
  'test-slow': {
    does: 'Run the slow tests, or only these files.',
    takes: '[FILE...]',
    options: [date, inOrder, ['--shard PART', 'run only one part, such as 1/4']],
  },
  'test-browsers': { does: 'Run the tests in WebKit and Firefox.', takes: '', options: [] },
  'test-server': { does: 'Run the tests of deploy and setup on Debian, as root.', takes: '[FILE...]', options: [] },
  check: {
    does: 'Run types, lint and unit tests for the uncommitted changes, or only these test files.',
    takes: '[FILE...]',
    options: [['--all', 'check the whole project, as in a clone without changes']],
  },
  build: { does: 'Make the production build.', takes: '', options: [envFile] },
  lint: { does: 'Check lint and formatting.', takes: '', options: [] },
  typecheck: { does: 'Check the types.', takes: '', options: [] },
  bench: {
    does: 'Measure speed, and fail if a goal is missed.',
    takes: '[PART...]',
    options: [
      ['--quick', 'only try that each part runs'],
      ['--times', 'also judge times, on a calm machine'],
    ],
    // Only the command knows its parts.
    printsOwnHelp: true,
  },
  faults: {
    does: 'Play a board while things fail, and random seasons of events.',
    takes: '',
    options: [
      ['--only TEST', 'board or season'],
      ['--seed N', 'repeat the run with this seed'],
      ['--seeds N', 'make this many runs'],
      ['--seconds N', 'how long a board runs'],
      ['--keep', 'keep the data'],
    ],
  },
  db: { does: 'Run a read-only query. Without one, list the tables.', takes: "['SELECT …']", options: [envFile] },
  'db-diff': { does: 'Write a migration for the changes in prisma/.', takes: 'NAME', options: [] },
  'db-studio': {
    does: 'Open the database in Prisma Studio.',
    takes: '',
    options: [
      ['-p, --port PORT', 'the port of Studio'],
      ['-b, --browser NAME', 'the browser to open, or none'],
      ['--url URL', 'another database'],
      ['--config FILE', 'another configuration of Prisma'],
      envFile,
    ],
  },
  pictures: {
    does: 'Take the pictures of the README and the manual, or of all pages that have a word in their name.',
    takes: '[all [WORD...]]',
    options: [],
  },
  translations: {
    does: 'Bring the catalogs up to date with the texts in the source.',
    takes: '',
    options: [['--check', 'change nothing, and fail on missing, fuzzy or obsolete entries']],
  },
  prepare: { does: 'Make the clone ready for editors, tsc, Vitest and Playwright.', takes: '', options: [] },
  pack: { does: 'Write the files of the package. npm pack runs this.', takes: '', options: [] },
}
