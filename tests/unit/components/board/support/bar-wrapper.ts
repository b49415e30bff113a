import { type ComponentProps, createElement, type FunctionComponent, type ReactNode } from 'react'
import { BottomBar } from '#components/board/bar/bar.tsx'

/** The whole bottom bar, with the content of one phase. */
export function Bar({ of }: { of: FunctionComponent }): ReactNode {
  return createElement(BottomBar, { idea: '' } as ComponentProps<typeof BottomBar>, createElement(of))
}
