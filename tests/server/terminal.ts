import type { ChildProcessWithoutNullStreams } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync } from 'node:fs'
import { expect } from 'vitest'

/** Words to wait for, in order, each with what to type or do then. */
export type Typed = [prompt: string, answer: string | (() => void)][]

export type Finished = { code: number; output: string }

export const failure = (output: RegExp) => ({ code: 1, output: expect.stringMatching(output) })
export const success = (output: RegExp) => ({ code: 0, output: expect.stringMatching(output) })

/** Like `answerPrompts`. tests/.results/server.log has each command with its output. */
export async function typeAnswers(
  command: string,
  child: ChildProcessWithoutNullStreams,
  typed: Typed,
): Promise<Finished> {
  const startedAt = Date.now()
  const { code, output } = await answerPrompts(child, typed)

  const seconds = Math.round((Date.now() - startedAt) / 1000)
  appendFileSync('tests/.results/server.log', `$ ${command}   # ${seconds} s\n${output.slice(0, 8_000)}\n`)
  return { code, output }
}

/** Answers a command's prompts, and waits for its end. */
export async function answerPrompts(child: ChildProcessWithoutNullStreams, typed: Typed): Promise<Finished> {
  const answers = [...typed]
  let output = ''
  let answeredUpTo = 0

  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text) => {
      output += text
      const [prompt, answer] = answers[0] ?? []
      if (!prompt || !output.includes(prompt, answeredUpTo)) return

      answeredUpTo = output.length
      answers.shift()
      if (typeof answer === 'function') answer()
      else child.stdin.write(`${answer}\r`)
    })
  const [code] = await once(child, 'close')

  return { code, output }
}
