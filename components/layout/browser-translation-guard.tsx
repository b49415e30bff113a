'use client'

import { useLayoutEffect } from 'react'
import { protectTextNodesFromTranslation } from './protect-text-nodes.ts'

/** Keeps React working while the browser translates the page. Renders nothing. */
export function BrowserTranslationGuard(): null {
  // A normal effect runs later, and would miss what the browser translates right after React's first render.
  useLayoutEffect(() => protectTextNodesFromTranslation(document.body), [])
  return null
}
