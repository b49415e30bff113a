'use client'

import { createContext } from 'react'

export const allTopicsQuery = '?all=1'

/** Whether the URL asks the server to render all topics, which clients without JavaScript need. */
export const AllTopicsContext = createContext(false)
