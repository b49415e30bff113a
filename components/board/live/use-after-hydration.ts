'use client'

import { startTransition, useEffect, useState } from 'react'

/** False until a transition after hydration. Use it to defer rendering content that is below the fold. */
export function useAfterHydration(): boolean {
  const [opened, open] = useState(false)
  useEffect(() => startTransition(() => open(true)), [])
  return opened
}
