import type { ResourceKind } from '#domains/resources/library/view'

/** Nouns that reveal a resource's kind when they end its opening phrase, as in "A short course on queues". */
const kindNouns: readonly [RegExp, ResourceKind][] = [
  [/(?:^|\s)(?:(?:reading|curated) list|curated (?:selection|collection)|bibliography|books|papers)$|^list$/, 'list'],
  [
    /(?:^|\s)(?:courses?|mooc|curriculum|syllabus|lectures|lecture (?:series|notes)|(?:class|course) materials?)$/,
    'course',
  ],
  [/(?:^|\s)(?:e-?|text|hand)?book$/, 'book'],
  [/(?:^|\s)(?:(?:research |white ?)paper|thesis|dissertation)$|^paper$/, 'paper'],
  [/^(?:conference )?(?:talk|keynote|presentation|slides)$/, 'talk'],
  [/^interview$/, 'interview'],
  [/^(?:(?:youtube|yt) )?video$/, 'video'],
  [/^ask hn$/, 'discussion'],
]

/** These nouns mark a tool only if they are in the description. In a title they usually mean an article about one. */
const toolNouns = /(?:^|\s)(?:tool|toolkit|library|framework)$/

/** The opening noun phrase of a text, up to the first preposition. Empty if it is a clause, like "Writing a book". */
function openingPhraseOf(text: string): string {
  const [head = ''] = text
    .slice(0, 200)
    .toLowerCase()
    .replace(/^(?:(?:an?|the) )?(?:(?:series|set) of )?/, '')
    .split(/ (?:about|on|for|of|in|to|by|with|from|at|that|which|-|–|—|\|) |[:,(?!]|\.(?: |$)/)
  return /\s(?:an?|the|my|your|our|this|is|are)\s|^(?:of|how|why|what)\s/.test(head) ? '' : head.trim()
}

/** Patterns that reveal a resource's kind from its host (without "www.") and path. The first match wins. */
const urlPatterns: readonly [RegExp, ResourceKind][] = [
  [/^(?!github\.com|gitlab\.com)[^/]+\/(?:.+\/)?books?\/./, 'book'],
  [/^(?!github\.com|gitlab\.com)[^/]+\/(?:.+\/)?courses?\/./, 'course'],
  [/^(?:arxiv\.org|doi\.org|dl\.acm\.org|ieeexplore\.ieee\.org)\/.|\.pdf$/, 'paper'],
  [/^(?:(?:m\.)?youtube\.com|youtu\.be|vimeo\.com)\/./, 'video'],
  [/^(?:speakerdeck\.com|slideshare\.net|infoq\.com\/presentations)\/./, 'talk'],
  [/^(?:news\.ycombinator\.com|lobste\.rs|(?:old\.)?reddit\.com|stackoverflow\.com)\/./, 'discussion'],
  [/^(?:coursera\.org|edx\.org|ocw\.mit\.edu|udemy\.com)\/./, 'course'],
  [/^(?:oreilly\.com\/library|pragprog\.com\/titles)\/./, 'book'],
  [/^github\.com\/[^/]+\/awesome/, 'list'],
  [/^(?:github\.com|gitlab\.com|codeberg\.org)\/[^/]+\/[^/]+\/?$/, 'tool'],
  [/^[^/]+\/(?:about\/?|index\.html?)?$/, 'site'],
]

export function guessResourceKind(url: string, title = '', description = ''): ResourceKind {
  const heads = [title, description].map(openingPhraseOf)
  const named = heads.map((head) => kindNouns.find(([noun]) => noun.test(head))?.[1]).find(Boolean)
  if (named) return named
  if (toolNouns.test(heads[1] ?? '')) return 'tool'
  const { hostname = '', pathname = '' } = URL.parse(url) ?? {}
  const address = (hostname.replace(/^www\./, '') + pathname).toLowerCase()
  return urlPatterns.find(([sign]) => sign.test(address))?.[1] ?? 'article'
}
