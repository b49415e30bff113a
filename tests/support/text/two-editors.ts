import * as fc from 'fast-check'
import { expect } from 'vitest'
import { withMyVersion } from '#app/organize/editor-action-helpers'
import { serializeOverlaps } from '#components/editor/form-overlaps.ts'
import type { TopicEdit } from '#domains/notes/schema'
import type { MergedText } from '#domains/site/rules-merge-texts'
import { newId } from '#lib/ids'

// Two editors add, cut and move lines and topics, in the editor and in the review, and some answers get lost.
// Every line and title is a word of its own, so a text shows where each has ended up.

export type Who = 0 | 1
export type NotesSave = { markdown: string; revision: number; saveId: string; sentIds: string[] }

/** `refused` leaves the form as it is. A merge replaces its text. */
export type Answer = 'saved' | 'refused' | { revision: number; merged: MergedText; base?: string }

export type NotesSite = {
  read(): Promise<{ markdown: string; revision: number }>
  readTopics(): Promise<{ id: string; text: string; hasTakeaway: boolean }[]>
  saveNotes(who: Who, save: NotesSave): Promise<Answer>
  saveTopic(who: Who, edit: TopicEdit): Promise<Answer>
}

const firstTitles = ['## Alpha', '## Beta', '## Gamma']
export const firstNotes = '## Alpha\n\n- a1\n- a2\n\n## Beta\n\n- b1\n- b2\n- b3\n\n## Gamma\n\n- c1'

const changes = ['add', 'add', 'cut', 'cut', 'move', 'move', 'add topic', 'cut topic', 'move topic', 'rename'] as const
const change = fc.record({ kind: fc.constantFrom(...changes), from: fc.nat(11), to: fc.nat(11) })

/** An editor opens a form unless one is open, may use their version of an overlap, types, and may press Save. */
const turn = fc.record({
  who: fc.constantFrom<Who>(0, 1),
  opens: fc.constantFrom('notes', 'notes', 'text', 'text', 'takeaway'),
  pick: fc.nat(11),
  usesMine: fc.boolean(),
  changes: fc.array(change, { maxLength: 3 }),
  answer: fc.constantFrom('not sent', 'arrives', 'arrives', 'lost'),
})
export const turns = fc.array(turn, { minLength: 4, maxLength: 14, size: 'max' })

type ValueOf<T> = T extends fc.Arbitrary<infer Value> ? Value : never
type Turn = ValueOf<typeof turn>

type Form = {
  kind: Turn['opens']
  topicId: string
  base: string
  revision: number
  text: string
  saveId: string
  sentTexts: Record<string, string>
  offered: MergedText | null
  /** Since the last save that arrived: the lines that were typed, cut, shown in an overlap, and taken from one. */
  lines: Record<'typed' | 'cut' | 'shown' | 'asked', Set<string>>
}

type Topic = { title: string; lines: string[] }

const noLines = (): Form['lines'] => ({ typed: new Set(), cut: new Set(), shown: new Set(), asked: new Set() })
const isTitle = (line: string) => line.startsWith('## ')
const isItem = (line: string) => line.startsWith('- ')
const wordsOf = (text: string) => text.split('\n').filter((line) => isTitle(line) || isItem(line))
const pickFrom = <T>(all: readonly T[], at: number): T | undefined => all[at % all.length]

function topicsOf(text: string): Topic[] {
  return text.split(/^(?=## )/m).flatMap((part) => {
    const [title, ...lines] = part.split('\n').filter(Boolean)
    return title ? [{ title, lines }] : []
  })
}

const textOf = (topics: readonly Topic[]) =>
  topics
    .flatMap(({ title, lines }) => [title, ...lines])
    .join('\n')
    .replace(/^#.*/gm, '\n$&\n')
    .replace(/\n{3,}/g, '\n\n')
    .trim()

/** Plays the turns. In the end, both press Save twice more without choosing. */
export async function playEditors(site: NotesSite, all: readonly Turn[]): Promise<void> {
  const game = new Game(site)
  for (const one of all) await game.play(one)
  for (const who of [0, 0, 1, 1] as const) await game.save(who, 'arrives')
}

class Game {
  readonly #site: NotesSite
  readonly #forms: (Form | null)[] = [null, null]
  /** The first title of each renamed topic. */
  readonly #firstTitles = new Map<string, string>()
  /** For each line, the topics that an editor has put it under. */
  readonly #chosen = new Map<string, Set<string>>()
  /** For each topic, the new ones that got lines of it. If it is gone, no one can tell that from renaming. */
  readonly #heirs = new Map<string, Set<string>>()
  readonly #cut = new Set<string>()
  #count = 0

  constructor(site: NotesSite) {
    this.#site = site
    for (const { title, lines } of topicsOf(firstNotes)) for (const line of lines) this.#choose(line, title)
  }

  async play({ who, opens, pick, usesMine, changes, answer }: Turn): Promise<void> {
    const form = this.#forms[who] ?? (await this.#open(opens, pick))
    this.#forms[who] = form
    if (usesMine) this.#takeMine(form, pick)

    if (form.kind !== 'takeaway') for (const one of changes) this.#change(form, one)
    else if (changes.length > 0 || !form.text) this.#typeTakeaway(form)

    if (answer !== 'not sent') await this.save(who, answer)
  }

  async save(who: Who, fate: 'arrives' | 'lost'): Promise<void> {
    const form = this.#forms[who]
    if (!form) return

    const before = (await this.#site.read()).markdown
    const answer = await this.#send(who, form)
    const after = (await this.#site.read()).markdown
    if (answer === 'saved') this.#checkSave(form, before, after)
    else expect(after, 'a refused save changes nothing').toBe(before)

    if (fate === 'lost' || answer === 'refused') return
    if (answer === 'saved') this.#forms[who] = null
    else this.#takeMerge(form, answer)
  }

  async #open(wanted: Form['kind'], pick: number): Promise<Form> {
    const { markdown, revision } = await this.#site.read()
    const topics = wanted === 'notes' ? [] : await this.#site.readTopics()
    const topic = pickFrom(
      topics.filter(({ hasTakeaway }) => wanted === 'text' || !hasTakeaway),
      pick,
    )
    const kind = topic ? wanted : 'notes'
    const base = topic?.text ?? markdown
    const opened = { kind, topicId: topic?.id ?? '', base, revision, text: kind === 'takeaway' ? '' : base }
    return { ...opened, saveId: newId(), sentTexts: {}, offered: null, lines: noLines() }
  }

  #send(who: Who, form: Form): Promise<Answer> {
    const { kind, topicId, base, revision, text, saveId, sentTexts } = form
    const sentIds = Object.keys(sentTexts)
    form.sentTexts = { ...sentTexts, [saveId]: text }
    if (kind === 'notes') return this.#site.saveNotes(who, { revision, saveId, sentIds, markdown: text })

    const place = { revision, saveId, topicId, sentTexts, seen: 'draft' } as const
    const edit = kind === 'text' ? { kind, base, markdown: text } : { kind, takeaway: text }
    return this.#site.saveTopic(who, { ...place, ...edit })
  }

  #takeMerge(form: Form, { revision, merged, base = '' }: Exclude<Answer, string>): void {
    const mine = merged.overlaps.flatMap((overlap) => overlap.mine)
    const saved = merged.overlaps.flatMap((overlap) => overlap.saved)
    expect([...wordsOf(merged.text), ...mine], 'nothing typed is lost').toEqual(
      expect.arrayContaining([...form.lines.typed]),
    )

    for (const line of [...mine, ...saved]) form.lines.shown.add(line)
    form.lines.typed = form.lines.typed.intersection(new Set(wordsOf(merged.text)))
    // A topic that I cut keeps its title above the lines that the other has added.
    for (const title of saved.filter(isTitle)) form.lines.cut.delete(title)

    Object.assign(form, { revision, base, text: merged.text, saveId: newId(), sentTexts: {}, offered: merged })
    this.#checkText(form, merged.text)
  }

  #takeMine(form: Form, pick: number): void {
    const { offered } = form
    const overlap = offered && pickFrom(offered.overlaps, pick)
    if (!overlap) return

    const useMine = `markdown ${offered.overlaps.indexOf(overlap)}`
    const overlaps = serializeOverlaps({ markdown: offered })
    const { markdown = '' } = withMyVersion({ markdown: form.text, overlaps, useMine }).values
    expect(wordsOf(markdown), 'my version is used').toEqual(expect.arrayContaining(wordsOf(overlap.mine.join('\n'))))

    for (const line of overlap.mine) form.lines.asked.add(line)
    for (const line of overlap.saved) form.lines.shown.add(line)
    form.offered = { ...offered, overlaps: offered.overlaps.filter((one) => one !== overlap) }
    this.#checkText(form, markdown, wordsOf(form.text))
    this.#setText(form, markdown.trim())
  }

  #typeTakeaway(form: Form): void {
    const line = this.#newLine(topicsOf(form.base)[0]?.title ?? '')
    if (form.text) form.lines.cut.add(`- ${form.text}`)

    form.lines.typed = new Set([line])
    Object.assign(form, { text: line.slice(2), saveId: newId() })
  }

  #change(form: Form, { kind, from, to }: ValueOf<typeof change>): void {
    const topics = topicsOf(form.text)
    const source = pickFrom(topics, from)
    const target = pickFrom(topics, to)
    if (!source || !target) return

    const line = pickFrom(source.lines.filter(isItem), to)
    const put = (one: string) => target.lines.splice(from % (target.lines.length + 1), 0, one)
    if (kind === 'add') put(this.#newLine(target.title))
    if (line && (kind === 'cut' || kind === 'move')) source.lines.splice(source.lines.indexOf(line), 1)
    if (line && kind === 'move') put(this.#moved(line, source.title, target.title))

    if (kind === 'add topic') topics.splice(to % (topics.length + 1), 0, this.#newTopic())
    if (kind === 'cut topic' && topics.length > 1) topics.splice(topics.indexOf(source), 1)
    if (kind === 'move topic') topics.splice(to % topics.length, 0, ...topics.splice(topics.indexOf(source), 1))
    if (kind === 'rename') source.title = this.#renamed(source.title)

    const [before, after] = [new Set(wordsOf(form.text)), new Set(wordsOf(textOf(topics)))]
    for (const gone of before.difference(after)) form.lines[kind === 'rename' ? 'shown' : 'cut'].add(gone)
    for (const added of after.difference(before)) form.lines.typed.add(added)
    this.#setText(form, textOf(topics))
    // What was typed over an overlap is the editor's own choice.
    form.offered = null
  }

  #setText(form: Form, text: string): void {
    if (text !== form.text) form.saveId = newId()
    form.text = text
    form.lines.typed = form.lines.typed.intersection(new Set(wordsOf(text)))
  }

  #checkSave(form: Form, before: string, after: string): void {
    const { typed, cut, shown, asked } = form.lines
    this.#checkText(form, after)

    const kept = new Set(wordsOf(after))
    const lost = [...wordsOf(before), ...typed].filter((line) => !kept.has(line) && !cut.has(line) && !shown.has(line))
    expect(lost, 'nothing is lost unseen').toEqual([])

    for (const line of asked) this.#cut.delete(line)
    for (const line of cut) this.#cut.add(line)
    form.lines = noLines()
  }

  /** @param unmerged - lines whose cut the form can't know of yet */
  #checkText({ lines: { cut, asked } }: Form, text: string, unmerged: string[] = []): void {
    const words = wordsOf(text)
    const isCutByOther = (line: string) => this.#cut.has(line) && !asked.has(line) && !unmerged.includes(line)
    const returned = words.filter((line) => cut.has(line) || isCutByOther(line))
    expect(returned, `no cut line has returned unasked in\n${text}`).toEqual([])
    expect(words, `nothing stands twice in\n${text}`).toEqual([...new Set(words)])

    const strays = topicsOf(text).flatMap(({ title, lines }) =>
      [title, ...lines].filter((line) => isItem(line) && !this.#mayStandUnder(line, this.#topicOf(title))),
    )
    expect(strays, `no line stands under another topic in\n${text}`).toEqual([])
  }

  #mayStandUnder(line: string, topic: string): boolean {
    return [...(this.#chosen.get(line) ?? [])].some((one) => one === topic || this.#heirs.get(one)?.has(topic))
  }

  #topicOf(title: string): string {
    return this.#firstTitles.get(title) ?? title
  }

  #choose(line: string, title: string): string {
    this.#chosen.getOrInsert(line, new Set()).add(this.#topicOf(title))
    return line
  }

  #newLine(title: string): string {
    return this.#choose(`- line${++this.#count}`, title)
  }

  #moved(line: string, from: string, to: string): string {
    const heir = this.#topicOf(to)
    if (!firstTitles.includes(heir)) this.#heirs.getOrInsert(this.#topicOf(from), new Set()).add(heir)
    return this.#choose(line, to)
  }

  #newTopic(): Topic {
    const title = `## Topic${++this.#count}`
    return { title, lines: [this.#newLine(title)] }
  }

  #renamed(title: string): string {
    const renamed = `## Title${++this.#count}`
    this.#firstTitles.set(renamed, this.#topicOf(title))
    return renamed
  }
}
