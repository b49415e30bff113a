'use client'

import { type ComponentProps, type ReactNode, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { CommandDraft } from '#components/board/live/live-board.ts'
import { BusyDots } from '#components/ui/busy-dots.tsx'
import { Button } from '#components/ui/button.tsx'
import type { BoardCommand } from '#lib/board/model/schema'

/** Whether a command sent by the UI element with the key `place` is still unsaved. `matches` filters the commands. */
export function useIsCommandPending(place: string, matches: (command: BoardCommand) => boolean = () => true): boolean {
  return useBoard((state) =>
    state.pending.some((item) => item.place === place && item.state !== 'saved' && matches(item.command)),
  )
}

/** Whether this is the second click of a double click. By then, another button may be under the pointer. */
export function isSecondClick({ detail }: { detail: number }): boolean {
  return detail > 1
}

/** Whether a command was created from this draft, which means that it has all of the draft's values. */
function isCommandFromDraft(command: BoardCommand, draft: CommandDraft): boolean {
  const given = new Map<string, unknown>(Object.entries(command))
  return Object.entries(draft).every(([key, value]) => given.get(key) === value)
}

/**
 * A button that runs one command optimistically, and looks busy until the command is saved.
 * @param repeatable - also accepts the second click of a double click, which is otherwise ignored
 * @param once - ignores all clicks while busy. Use it if the button's command changes after each click.
 */
export function CommandButton({
  command: draft,
  place,
  once = false,
  repeatable = false,
  children,
  ...rest
}: { command: CommandDraft; place: string; once?: boolean; repeatable?: boolean } & Omit<
  ComponentProps<typeof Button>,
  'onClick'
>): ReactNode {
  const { run } = useBoardLive()
  // A toggle's `command` prop flips right after a click. Remember the clicked command, to stay busy until it is saved.
  const [pressed, press] = useState<CommandDraft | null>(null)
  const busy = useIsCommandPending(
    place,
    (command) => isCommandFromDraft(command, draft) || (pressed !== null && isCommandFromDraft(command, pressed)),
  )
  return (
    <Button
      aria-busy={busy}
      onClick={(event) => {
        if (rest['aria-disabled'] || (!repeatable && isSecondClick(event)) || (once && busy)) return
        press(draft)
        void run(draft, place)
      }}
      {...rest}
    >
      {children}
      <BusyDots on={busy} />
    </Button>
  )
}
