import { expect, vi } from 'vitest'
import type { BoardCommand } from '#domains/board/model/schema'
import { noon } from '#tests/unit/board/boards'
import { aStorage } from '#tests/unit/components/board/support/tab-storage'
import { ModelSite, type Network, topicTitles } from './model-site.ts'
import { type FieldKind, isTyped, ModelTab, pass, purposeOf } from './model-tab.ts'

type Meant = { kind: FieldKind; topicId?: string; startOverCount: number }

const commandTypesOf: Record<FieldKind, BoardCommand['type'][]> = {
  topic: ['propose'],
  note: ['add-line'],
  answer: ['add-line'],
  takeaway: ['set-takeaway'],
  'topic edit': ['edit-topic'],
  'note edit': ['edit-line'],
  'takeaway edit': ['set-takeaway'],
}

const pick = <T>(items: readonly T[], choice: number): T | undefined => items[choice % items.length]
const having = (word: string, texts: string[]) => texts.filter((text) => text.includes(word))

/**
 * One person's device at a meeting. Every word that they type is unique, so that it can be followed. Each step takes a
 * random number, with which it chooses among what the page offers.
 */
export class ModelRun {
  readonly site: ModelSite
  readonly words = new Map<string, Meant>()
  #tabs: ModelTab[] = []
  /** Which topic went into which. It stays, also if removing that one separates them again. */
  readonly #merges: [from: string, into: string][] = []

  constructor(who: 'ana' | 'bo') {
    vi.setSystemTime(noon)
    vi.stubGlobal('localStorage', aStorage())
    this.site = new ModelSite(who)
  }

  /** The one in front. */
  get tab(): ModelTab {
    return this.#tabs[0] as ModelTab
  }

  async type(choice: number, kind?: FieldKind): Promise<void> {
    const fields = this.tab.fields().filter((field) => !kind || purposeOf(field).kind === kind)
    const field = pick(fields, choice)
    if (!field) return

    // An edit takes out the words that were there, so that no word is sent twice on purpose.
    const fieldsOfForm = [...(field.form?.querySelectorAll('textarea') ?? [])]
    if (!fieldsOfForm.some(isTyped))
      for (const other of fieldsOfForm) other.value = other.value.replaceAll(/<\d+>/g, 'so')

    // A word that continues a text is meant for the same place.
    const begun = this.words.get(/<\d+>/.exec(field.value)?.[0] ?? '')
    const word = `<${this.words.size}>`
    this.words.set(word, begun ?? { ...purposeOf(field), startOverCount: this.site.startOverCount })

    await pass(20, () => {
      field.focus()
      field.value += ` ${word}`
      field.dispatchEvent(new Event('input', { bubbles: true }))
    })
  }

  /** An odd choice presses twice. */
  async send(choice: number): Promise<void> {
    const field = pick(this.tab.fields().filter(isTyped), choice)
    await pass(0, () => field?.form?.requestSubmit())
    await pass(200, () => choice % 2 === 1 && field?.isConnected && field.form?.requestSubmit())
  }

  async press(name: RegExp, choice = 0): Promise<void> {
    // Buttons ignore presses for a second after they have moved.
    await pass(1_100)
    await pass(200, () => pick(this.tab.buttons(name), choice)?.click())
  }

  async toggleCard(choice: number): Promise<void> {
    await pass(20, () => pick(this.tab.folds(), choice)?.toggleAttribute('open'))
  }

  /** Opens one of the person's own topics, notes or takeaways for editing. */
  async edit(choice: number): Promise<void> {
    await this.press(/^More for/, choice)
    await this.press(/^Edit/)
    if (this.tab.fields().length === 0) await this.closeDialog()
  }

  /** Sends a text, and begins to correct it. */
  async sendAndCorrect(choice: number): Promise<void> {
    await this.type(choice)
    await this.send(choice)
    await this.press(new RegExp(`^More for .*<${this.words.size - 1}>`))
    await this.press(/^Edit/)
    await this.type(choice)
  }

  async closeDialog(): Promise<void> {
    await pass(20, () => this.tab.dialog()?.close())
  }

  async setNetwork(network: Network): Promise<void> {
    this.site.network = network
    await pass(network === 'online' ? 2_500 : 0, () => this.site.tellPages())
  }

  /** Browsers tell the other tabs about changes to the storage, but not while those are frozen. */
  async tellOtherTabs(): Promise<void> {
    await pass(200, () => window.dispatchEvent(new StorageEvent('storage')))
  }

  async openTab({ closesOthers }: { closesOthers: boolean }): Promise<void> {
    for (const tab of this.#tabs.splice(closesOthers ? 0 : 1)) await tab.close()
    this.#tabs.unshift(new ModelTab(this.site))
    await this.tab.load()
  }

  async switchTab(): Promise<void> {
    this.#tabs.reverse()
    await this.tab.bringToFront()
  }

  async endSession(): Promise<void> {
    this.site.hasSession = this.site.who !== 'bo'
    await pass(200, () => this.site.tellPages())
  }

  async signIn(): Promise<void> {
    if (this.site.hasSession) return

    this.site.hasSession = true
    await this.openTab({ closesOthers: true })
  }

  /** Goes to the next phase, or the next topic. */
  async moveOn(choice: number): Promise<void> {
    const { phase, current } = this.site.board
    const topicId = pick(this.#topicIds('open'), choice)

    await pass(200, () => {
      if (phase === 'closed') this.site.moderate({ type: 'reopen' })
      if (phase !== 'discussing') this.site.moderate({ type: 'set-phase', phase: 'discussing' })
      if (current) this.site.moderate({ type: 'finish-topic' })
      if (topicId) this.site.moderate({ type: 'start-topic', topicId })
    })
  }

  async setPhase(phase: 'collecting' | 'voting' | 'closed'): Promise<void> {
    const finishTopicId = phase === 'closed' ? undefined : this.site.board.current?.topicId
    await pass(200, () => this.site.moderate({ type: 'set-phase', phase, ...(finishTopicId && { finishTopicId }) }))
  }

  /** An even choice ends and removes the running topic. */
  async removeTopic(choice: number): Promise<void> {
    const running = choice % 2 === 0 ? this.site.board.current?.topicId : undefined
    const topicId = running ?? pick(Object.keys(topicTitles), choice) ?? ''
    await pass(200, () => {
      if (running) this.site.moderate({ type: 'finish-topic' })
      this.site.moderate({ type: 'remove-topic', topicId })
    })
  }

  /** Puts the running topic back on the list, merges it into another, and starts that one. */
  async mergeTopic(choice: number): Promise<void> {
    const topicId = this.site.board.current?.topicId
    const intoId = pick(this.#topicIds('open'), choice)
    if (!topicId || !intoId) return

    await pass(200, () => {
      for (const type of ['park-topic', 'unpark-topic'] as const) this.site.moderate({ type, topicId })
      if (this.site.moderate({ type: 'merge-topics', topicId, intoId })) this.#merges.push([topicId, intoId])
      this.site.moderate({ type: 'start-topic', topicId: intoId })
    })
  }

  async startOver(): Promise<void> {
    await pass(200, () => this.site.moderate({ type: 'start-over' }))
  }

  /** Holds at every moment. */
  expectNothingTwice(when: string): void {
    const shown = [...this.tab.inFields(), ...this.tab.notSaved()]
    for (const word of this.words.keys()) {
      expect(having(word, shown).length, `how often ${word} is shown as unsaved ${when}`).toBeLessThanOrEqual(1)
      expect(this.savesOf(word).length, `how often ${word} is saved ${when}`).toBeLessThanOrEqual(1)
    }
  }

  /** Once the network and the person are back, both in the tab that they have and in a new one. */
  async expectEachTextSavedOrShown(): Promise<void> {
    await this.setNetwork('online')
    await this.signIn()
    await this.tellOtherTabs()
    await pass(3_000)
    this.#expectOneHomeEach()

    await this.openTab({ closesOthers: true })
    await pass(3_000)
    this.#expectOneHomeEach()
  }

  savesOf(word: string): ModelSite['saved'] {
    return this.site.saved.filter(({ command }) => JSON.stringify(command).includes(word))
  }

  async end(): Promise<void> {
    for (const tab of this.#tabs) await tab.close()
    vi.clearAllTimers()
  }

  #expectOneHomeEach(): void {
    const shown = [...this.tab.inFields(), ...this.tab.notSaved()]
    for (const [word, meant] of this.words) {
      const saves = this.savesOf(word)
      const homes = [...saves.map(() => 'saved'), ...having(word, shown).map(() => 'shown')]
      expect(homes, `where ${word} (${meant.kind}) is`).toHaveLength(1)

      for (const { command, startOverCount } of saves) {
        expect(commandTypesOf[meant.kind], `what ${word} is saved as`).toContain(command.type)
        const topicIds = [
          meant.topicId,
          ...this.#merges.flatMap(([from, into]) => (from === meant.topicId ? into : [])),
        ]
        if (meant.topicId) expect(topicIds, `where ${word} is saved`).toContain('topicId' in command && command.topicId)
        if (!meant.kind.startsWith('topic'))
          expect(startOverCount, `the times that the board had started over for ${word}`).toBe(meant.startOverCount)
      }
    }
  }

  #topicIds(status: string): string[] {
    return Object.keys(topicTitles).filter((id) => this.site.board.topics.get(id)?.status === status)
  }
}
